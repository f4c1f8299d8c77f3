package io.gossipdiscovery.sample;

import org.jspecify.annotations.Nullable;

/**
 * An order, with the id of the instance that returned it, so that you can see where a call went.
 */
record Order(String items, @Nullable String servedBy) {}
