/** Builds the endpoint's JSON, the cluster page and the metrics from the node's reports. */
@NullMarked
package io.gossipdiscovery.spring.internal.actuator;

import org.jspecify.annotations.NullMarked;
