import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import net.openhft.chronicle.hash.VanillaGlobalMutableState;
import net.openhft.chronicle.values.ValueModel;
import org.jspecify.annotations.NullMarked;

/**
 * Has Chronicle Values generate the class that every map needs, and compiles it into the module.
 * The library would otherwise do both at the first map, which adds half a second to every start.
 *
 * <p>Arguments: a directory for the source, and the directory of the module's classes.
 */
@NullMarked
final class GenerateMapState {

  private GenerateMapState() {}

  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    String name = VanillaGlobalMutableState.class.getSimpleName() + "$$Native";
    // The public API only returns the loaded class.
    Method generate =
        Class.forName("net.openhft.chronicle.values.Generators")
            .getDeclaredMethod("generateNativeClass", ValueModel.class, String.class);
    generate.setAccessible(true);
    Path source = Files.createDirectories(Path.of(arguments[0])).resolve(name + ".java");
    String text =
        (String) generate.invoke(null, ValueModel.acquire(VanillaGlobalMutableState.class), name);
    Path compiled =
        Path.of(
            arguments[1],
            VanillaGlobalMutableState.class.getPackageName().replace('.', '/'),
            name + ".class");
    // A newer class file would have Maven compile all other modules again.
    if (Files.exists(compiled) && Files.exists(source) && Files.readString(source).equals(text)) {
      return;
    }
    Files.writeString(source, text);
    String[] options = {
      "--release", "25", "-proc:none", "-nowarn", "-d", arguments[1], source.toString()
    };
    System.exit(ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
  }
}
