# Settings for production, which TestIsolationTest expects to have no effect on a test's node.
spring.application.name: deployed
gossip.discovery:
  cluster: shop
  bind.address: 0.0.0.0
  seeds: ["192.0.2.8:7946", "192.0.2.9:7946"]
  join.ready-seeds: ["192.0.2.8:7946"]
  security.key-file: missing.key
