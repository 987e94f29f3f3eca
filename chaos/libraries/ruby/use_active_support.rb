# The Rails cache: batches, counters and deletion by pattern.
require "active_support"
require "active_support/core_ext"

cache = ActiveSupport::Cache.lookup_store(:redis_cache_store, url: ENV.fetch("REDIS_URL"))
values = (0...50).to_h { |n| ["views/#{n}", [n]] }
cache.write_multi(values)
raise "read_multi" unless cache.read_multi(*values.keys) == values
raise "fetch" unless %w[a b].map { |value| cache.fetch("once", expires_in: 600) { value } } == %w[a a]
raise "increment" unless Array.new(3) { cache.increment("visits", 2, expires_in: 600) } == [2, 4, 6]

cache.delete_matched("views/??")
raise "delete_matched" unless cache.read_multi(*values.keys) == values.first(10).to_h
