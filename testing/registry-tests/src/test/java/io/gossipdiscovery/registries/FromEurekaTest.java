package io.gossipdiscovery.registries;

class FromEurekaTest extends Rollouts {
    FromEurekaTest() {
        super(Registry.EUREKA);
    }
}
