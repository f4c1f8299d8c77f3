package io.gossipdiscovery.bench.interfaces;

import static io.gossipdiscovery.bench.interfaces.Setup.CALLS;
import static io.gossipdiscovery.bench.interfaces.Setup.CONSUL;
import static io.gossipdiscovery.bench.interfaces.Setup.EUREKA;
import static io.gossipdiscovery.bench.interfaces.Setup.MIGRATION;
import static io.gossipdiscovery.bench.interfaces.Setup.STARTER;

import java.util.EnumSet;

/** The groups of rows, in the order in which they run, and the setups to which each applies. */
enum Measurement {
    START(STARTER, EUREKA),
    HEAP(STARTER, EUREKA),
    IDLE(STARTER, EUREKA),
    CHANGE(STARTER),
    LOOKUP(STARTER, MIGRATION, EUREKA),
    CALL(STARTER, CALLS, MIGRATION, EUREKA),
    REAL_CALL(STARTER, CALLS, EUREKA),
    GRPC(CALLS),
    SCRAPE(STARTER, EUREKA),
    ENDPOINT(STARTER),
    PAGE(STARTER),
    SURVEY(CALLS),
    CLIENTS(STARTER),
    CLI(STARTER, CONSUL),
    EVENTS(STARTER),
    RESTARTED(STARTER),
    STOP(STARTER, EUREKA);

    @SuppressWarnings("ImmutableEnumChecker") // never modified
    private final EnumSet<Setup> setups;

    Measurement(Setup first, Setup... others) {
        setups = EnumSet.of(first, others);
    }

    boolean appliesTo(Setup setup) {
        return setups.contains(setup);
    }
}
