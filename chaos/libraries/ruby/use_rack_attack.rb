# Throttles the requests of a Rack application.
require "active_support"
require "redis"
require "rack/attack"

Rack::Attack.cache.store = Redis.new(url: ENV.fetch("REDIS_URL"))
Rack::Attack.throttle("by path", limit: 5, period: 1_000_000_000, &:path)
browser = Rack::MockRequest.new(Rack::Attack.new(->(_env) { [200, {}, []] }))
statuses = Array.new(16) { |n| browser.get("/#{n % 2}").status }
raise statuses.inspect unless statuses == [200] * 10 + [429] * 6
