server: redis
starter: data-redis
given: |
  redis.call('MSET', 'total:ann', 100, 'status:ann', 'PENDING', 'hold:ann', 1, 'cart:ann', 1, 'draft:ann', 1)
  redis.call('SADD', 'waiting', 'ann')
imports: |
  org.springframework.data.redis.core.StringRedisTemplate
fields:
  redis: StringRedisTemplate

checks:
  key-exists:
    seen: Boolean.TRUE.equals(redis.hasKey("seen:" + id))
    fresh: '!redis.hasKey("seen:" + id)'
    mark: redis.opsForValue().set("seen:" + id, "1");
  value-or-null:
    before: String earlier = redis.opsForValue().get("seen:" + id);
    seen: earlier != null
    fresh: earlier == null
    mark: redis.opsForValue().set("seen:" + id, "1");
  set-if-absent:
    before: Boolean claimed = redis.opsForValue().setIfAbsent("seen:" + id, "1");
    seen: Boolean.FALSE.equals(claimed)
    fresh: Boolean.TRUE.equals(claimed)
  member-added:
    seen: redis.opsForSet().add("seen", id) == 0
    fresh: redis.opsForSet().add("seen", id) == 1
  member-scored:
    seen: '!redis.opsForZSet().add("ranked", id, event.amount())'
    fresh: Boolean.TRUE.equals(redis.opsForZSet().add("ranked", id, event.amount()))
  member-removed:
    seen: redis.opsForSet().remove("waiting", event.account()) == 0
    fresh: redis.opsForSet().remove("waiting", event.account()) > 0
  key-deleted:
    seen: '!redis.delete("hold:" + event.account())'
    fresh: Boolean.TRUE.equals(redis.delete("hold:" + event.account()))
  hold-exists:
    seen: '!redis.hasKey("hold:" + event.account())'
    fresh: redis.hasKey("hold:" + event.account())
    mark: redis.delete("hold:" + event.account());
  status-pending:
    before: String status = redis.opsForValue().get("status:" + event.account());
    seen: '!"PENDING".equals(status)'
    fresh: '"PENDING".equals(status)'
    mark: redis.opsForValue().set("status:" + event.account(), "APPROVED");
  balance:
    before: long balance = Long.parseLong(redis.opsForValue().get("total:" + event.account()));
    seen: balance < event.amount()
    fresh: balance >= event.amount()
  # Decoys: conditions that are no checks, and checks with one part changed.
  unrelated-lookup:
    seen: redis.hasKey("blocked:" + event.account())
    fresh: '!redis.hasKey("blocked:" + event.account())'
  limit:
    before: long used = redis.opsForValue().increment("used:" + event.account());
    seen: used > 50
    fresh: used <= 50
  key-replaced:
    before: redis.delete("seen:" + id); Boolean claimed = redis.opsForValue().setIfAbsent("seen:" + id, "1");
    seen: Boolean.FALSE.equals(claimed)
    fresh: Boolean.TRUE.equals(claimed)
  mark-under-other-key:
    seen: redis.hasKey("seen:" + id)
    fresh: '!redis.hasKey("seen:" + id)'
    mark: redis.opsForValue().set("done:" + id, "1");

writes:
  set: redis.opsForValue().set("parcel:" + id, event.account());
  put: redis.opsForHash().put("parcels", id, event.account());
  subtract: redis.opsForValue().decrement("total:" + event.account(), event.amount());
  push: redis.opsForList().rightPush("notes:" + event.account(), event.eventId());
  rename: redis.rename("draft:" + event.account(), "final:" + event.account());
  delete: redis.delete("cart:" + event.account());

reads:
  status: redis.opsForValue().get("status:" + event.account())
  total: redis.opsForValue().get("total:" + event.account())
