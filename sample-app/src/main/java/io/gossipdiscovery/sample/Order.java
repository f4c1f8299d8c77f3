package io.gossipdiscovery.sample;

/**
 * An order, with the id of the instance that returned it, so that you can see where a call went.
 */
record Order(String items, String servedBy) {}
