package io.starling.chaos.contract;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.GeneratedMessage;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Contracts that are read from compiled classes, wherever in the server those classes are. */
final class TypeFacts {
  private TypeFacts() {}

  /** The public and protected types and members of the forecast library. */
  static Set<String> forecastApi() throws IOException, ClassNotFoundException {
    Set<String> facts = new TreeSet<>();
    for (Class<?> type : classes("forecast")) {
      if (isExported(type)) {
        members(type)
            .forEach(member ->
                facts.add(
                    (type.getName() + " " + member)
                        .replaceAll("io\\.starling\\.forecast\\.|java\\.lang\\.", "")));
      }
    }
    return facts;
  }

  private static List<String> members(Class<?> type) {
    List<String> members = new ArrayList<>(List.of(type.isInterface() ? "interface" : "class"));
    if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
      // A new abstract method would break every implementation outside the library.
      members.add(
          "subtypes implement "
              + Stream.of(type.getMethods())
                  .filter(method -> Modifier.isAbstract(method.getModifiers()))
                  .map(Method::getName)
                  .sorted()
                  .toList());
    }
    Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .filter(parent -> !parent.equals(Object.class))
        .forEach(parent -> members.add("is " + parent.getTypeName()));
    Stream.of(type.getFields())
        .forEach(
            field -> members.add(field.getName() + ": " + field.getGenericType().getTypeName()));
    Stream.of(type.getDeclaredConstructors())
        .filter(constructor -> isVisible(constructor.getModifiers()))
        .forEach(constructor -> members.add("new" + signature(constructor)));
    Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods()))
        .filter(method ->
            isVisible(method.getModifiers())
                && method.getDeclaringClass().getName().startsWith("io.starling.")
                && !method.getName().matches("equals|hashCode|toString"))
        .forEach(method ->
            members.add(
                (Modifier.isStatic(method.getModifiers()) ? "static " : "")
                    + method.getName()
                    + signature(method)
                    + ": "
                    + method.getGenericReturnType().getTypeName()));
    return members;
  }

  private static String signature(Executable member) {
    return Stream.of(member.getGenericParameterTypes())
            .map(Type::getTypeName)
            .collect(Collectors.joining(", ", "(", ")"))
        + Stream.of(member.getExceptionTypes())
            .map(thrown -> " throws " + thrown.getName())
            .collect(Collectors.joining());
  }

  private static boolean isExported(Class<?> type) {
    return type == null || (isVisible(type.getModifiers()) && isExported(type.getEnclosingClass()));
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  /** The number and type of every Protobuf field and enum value, without package names. */
  static Set<String> peerSchema() throws IOException, ReflectiveOperationException {
    Set<String> facts = new TreeSet<>();
    for (Class<?> type : serverClasses()) {
      if (GeneratedMessage.class.isAssignableFrom(type)) {
        Descriptor message = (Descriptor) type.getMethod("getDescriptor").invoke(null);
        message.getFields().forEach(field -> addField(field, facts));
      }
    }
    return facts;
  }

  private static void addField(FieldDescriptor field, Set<String> facts) {
    String name = field.getContainingType().getName() + "." + field.getName();
    String type =
        field.getType() == FieldDescriptor.Type.MESSAGE
            ? field.getMessageType().getName()
            : field.getType().name();
    facts.add(name + " = " + field.getNumber() + (field.isRepeated() ? " repeated " : " ") + type);
    if (field.getType() == FieldDescriptor.Type.ENUM) {
      field
          .getEnumType()
          .getValues()
          .forEach(value -> facts.add(name + " " + value.getName() + " = " + value.getNumber()));
    }
  }

  /**
   * The constants of an enum or the components of a record. They become error codes, JSON values
   * and JSON keys, of which some appear only during a fault or a migration.
   */
  static List<String> names(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList()
        : Stream.of(type.getFields()).filter(Field::isEnumConstant).map(Field::getName).toList();
  }

  static List<Class<?>> serverClasses() throws IOException, ClassNotFoundException {
    return classes("(antientropy|gossip|node|storage)");
  }

  private static List<Class<?>> classes(String modules) throws IOException, ClassNotFoundException {
    Pattern wanted = Pattern.compile("(io/starling/" + modules + "/[^-]*)\\.class");
    List<Class<?>> classes = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      for (String file : files(Path.of(entry))) {
        Matcher name = wanted.matcher(file);
        if (name.matches()) {
          classes.add(
              Class.forName(
                  name.group(1).replace('/', '.'), false, TypeFacts.class.getClassLoader()));
        }
      }
    }
    return classes;
  }

  private static List<String> files(Path entry) throws IOException {
    if (Files.isDirectory(entry.resolve("io"))) {
      try (Stream<Path> files = Files.walk(entry)) {
        return files
            .map(file -> entry.relativize(file).toString().replace(File.separatorChar, '/'))
            .toList();
      }
    }
    if (!entry.toString().endsWith(".jar")) {
      return List.of();
    }
    try (ZipFile jar = new ZipFile(entry.toFile())) {
      return jar.stream().map(ZipEntry::getName).toList();
    }
  }
}
