spring.profiles.default: shop
management.endpoints.web.exposure.include: health,info,metrics,gossip
management.endpoint.health.show-components: always

---
spring.config.activate.on-profile: shop
spring.application.name: shop
# Without a read timeout, a frozen instance would block the calling thread indefinitely.
spring.http.clients:
  connect-timeout: 1s
  read-timeout: 5s

---
spring.config.activate.on-profile: orders
spring.application.name: orders
# Callers find the port by gossip, so any free one will do.
server.port: 0
