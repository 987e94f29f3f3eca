# Keeps the sessions of a Rack application.
require "rack"
require "rack/session/redis"

counter = ->(env) { [200, {}, [(env["rack.session"][:visits] = env["rack.session"][:visits].to_i + 1).to_s]] }
browser = Rack::MockRequest.new(Rack::Session::Redis.new(counter, redis_server: ENV.fetch("REDIS_URL")))
cookie = browser.get("/")["Set-Cookie"].split(";").first
raise "same session" unless Array.new(3) { browser.get("/", "HTTP_COOKIE" => cookie).body } == %w[2 3 4]
raise "new session" unless browser.get("/").body == "1"
