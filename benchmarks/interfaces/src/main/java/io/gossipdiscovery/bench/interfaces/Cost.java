package io.gossipdiscovery.bench.interfaces;

/** CPU time, and the bytes that were allocated in it. */
record Cost(double nanos, double bytes) {
    static final Cost NONE = new Cost(0, 0);

    Cost plus(Cost other) {
        return new Cost(nanos + other.nanos, bytes + other.bytes);
    }

    Cost minus(Cost other) {
        return new Cost(nanos - other.nanos, bytes - other.bytes);
    }

    Cost per(double count) {
        return new Cost(nanos / count, bytes / count);
    }
}
