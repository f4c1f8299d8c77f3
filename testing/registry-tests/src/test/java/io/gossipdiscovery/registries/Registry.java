package io.gossipdiscovery.registries;

/** Where an application registers, and looks for others. */
enum Registry {
    EUREKA,
    CONSUL,
    GOSSIP
}
