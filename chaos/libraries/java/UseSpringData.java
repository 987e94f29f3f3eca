import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.data.annotation.Id;
import org.springframework.data.keyvalue.repository.KeyValueRepository;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisHash;
import org.springframework.data.redis.core.RedisKeyValueAdapter;
import org.springframework.data.redis.core.RedisKeyValueTemplate;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.index.Indexed;
import org.springframework.data.redis.core.mapping.RedisMappingContext;
import org.springframework.data.redis.repository.support.RedisRepositoryFactory;

/** A transaction, a repository with indexes, and the cache manager. Needs {@code java -ea}. */
final class UseSpringData {
  @RedisHash("people")
  public record Person(@Id String id, @Indexed String name, @Indexed String city) {}

  public interface People extends KeyValueRepository<Person, String> {
    Set<Person> findByNameAndCity(String name, String city);
  }

  public static void main(String[] arguments) {
    Thread.currentThread().setContextClassLoader(People.class.getClassLoader());
    var factory =
        new LettuceConnectionFactory(
            LettuceConnectionFactory.createRedisConfiguration(System.getenv("REDIS_URL")));
    factory.start();
    try {
      transfer(new StringRedisTemplate(factory));
      repository(new StringRedisTemplate(factory));
      var cache = RedisCacheManager.create(factory).getCache("pages");
      cache.putIfAbsent("home", "text");
      assert cache.get("home", String.class).equals("text");
      cache.invalidate();
      assert cache.get("home") == null;
    } finally {
      factory.destroy();
    }
  }

  private static void transfer(StringRedisTemplate template) {
    template.opsForValue().multiSetIfAbsent(Map.of("from", "10", "to", "0"));
    List<Object> balances =
        template.execute(
            new SessionCallback<List<Object>>() {
              @Override
              public <K, V> List<Object> execute(RedisOperations<K, V> session) {
                template.watch(List.of("from", "to"));
                template.multi();
                template.opsForValue().decrement("from", 3);
                template.opsForValue().increment("to", 3);
                return template.exec();
              }
            });
    assert balances.equals(List.of(7L, 3L));
  }

  private static void repository(StringRedisTemplate template) {
    var mapping = new RedisMappingContext();
    var repositories =
        new RedisRepositoryFactory(
            new RedisKeyValueTemplate(new RedisKeyValueAdapter(template, mapping), mapping));
    People people = repositories.getRepository(People.class);
    Person wanted = new Person("1", "Ada", "Oslo");
    people.saveAll(List.of(wanted, new Person("2", "Ada", "Rome"), new Person("3", "Bo", "Oslo")));
    assert people.findByNameAndCity("Ada", "Oslo").equals(Set.of(wanted));
    people.delete(wanted);
    assert people.findByNameAndCity("Ada", "Oslo").isEmpty() && people.count() == 2;
  }
}
