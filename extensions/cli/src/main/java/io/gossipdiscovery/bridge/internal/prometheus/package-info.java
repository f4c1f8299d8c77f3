/** Serves Prometheus scrape targets, and the bridge's own health and metrics. */
@NullMarked
package io.gossipdiscovery.bridge.internal.prometheus;

import org.jspecify.annotations.NullMarked;
