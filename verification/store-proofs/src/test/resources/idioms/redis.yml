server: redis
starter: data-redis
given: |
  redis.call('SET', 'total:ann', 100)
  redis.call('RPUSH', 'queue:ann', 'a', 'b', 'c')
imports: |
  org.springframework.data.annotation.Id
  org.springframework.data.redis.core.RedisHash
  org.springframework.data.redis.core.StringRedisTemplate
  org.springframework.data.redis.core.script.RedisScript
  org.springframework.data.repository.CrudRepository
fields:
  redis: StringRedisTemplate
  parcels: Parcels
types:
  Parcel: |
    @RedisHash("parcels")
    public record Parcel(@Id String id, long amount) {}
  Parcels: |
    public interface Parcels extends CrudRepository<Parcel, String> {}

idioms:
  set-and-expire:
    retry: harmless
    code: |
      redis.opsForValue().set("total:" + event.account(), "0");
      redis.expire("total:" + event.account(), Duration.ofDays(1));
  get-add-and-set:
    retry: repeats
    code: |
      long total = Long.parseLong(redis.opsForValue().get("total:" + event.account()));
      redis.opsForValue().set("total:" + event.account(), String.valueOf(total + event.amount()));
  pop:
    retry: repeats
    code: |
      redis.opsForList().leftPop("queue:" + event.account());
  send-for-each-popped-element:
    retry: loses-send
    code: |
      String next;
      while ((next = redis.opsForList().leftPop("queue:" + event.account())) != null) {
        kafka.send("out", next);
      }
  add-to-set:
    retry: harmless
    code: |
      redis.opsForSet().add("accounts", event.account());
  add-random-member:
    retry: repeats
    code: |
      redis.opsForZSet().add("jobs", UUID.randomUUID().toString(), event.amount());
  set-if-absent:
    retry: harmless
    code: |
      redis.opsForValue().setIfAbsent("seen:" + event.eventId(), "1", Duration.ofDays(7));
  find-or-create:
    retry: harmless
    code: |
      String cart = redis.opsForValue().get("cart:" + event.account());
      if (cart == null) {
        cart = UUID.randomUUID().toString();
        redis.opsForValue().set("owner:" + cart, event.account());
        redis.opsForValue().set("cart:" + event.account(), cart);
      }
  script-that-increments:
    retry: repeats
    code: |
      redis.execute(
          RedisScript.of("return redis.call('INCRBY', KEYS[1], ARGV[1])", Long.class),
          List.of("total:" + event.account(), "seen:" + event.eventId()), String.valueOf(event.amount()));
  script-with-mark:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      redis.execute(
          RedisScript.of("if redis.call('SETNX', KEYS[2], 1) == 1 then return redis.call('INCRBY', KEYS[1], ARGV[1]) end return 0", Long.class),
          List.of("total:" + event.account(), "seen:" + event.eventId()), String.valueOf(event.amount()));
  save-under-event-id:
    retry: harmless
    code: |
      parcels.save(new Parcel(event.eventId(), event.amount()));
  save-without-id:
    retry: repeats
    code: |
      parcels.save(new Parcel(null, event.amount()));
  last-id-in-batch:
    retry: repeats
    batch: true
    code: |
      for (Event event : events) {
        if (!event.eventId().equals(redis.opsForValue().get("last:" + event.account()))) {
          redis.opsForValue().set("last:" + event.account(), event.eventId());
          redis.opsForValue().increment("total:" + event.account(), event.amount());
        }
        kafka.send("out", event.account());
      }
  mark-of-another-field:
    retry: repeats
    code: |
      if (!redis.hasKey("seen:" + event.eventId())) {
        redis.opsForValue().set("seen:" + event.account(), "1");
        redis.opsForValue().increment("total:" + event.account(), event.amount());
      }
