/**
 * The extension points through which this project's optional modules plug into the starter.
 *
 * <p><strong>This package is not stable.</strong> It can change in any release, so applications
 * should not use it, and a module must have the same version as the starter.
 *
 * <p>A module provides a {@link io.gossipdiscovery.spring.spi.RegistryMerger} as a bean. The
 * starter provides the bean {@link io.gossipdiscovery.spring.spi.MonitoredInstances}.
 */
@NullMarked
package io.gossipdiscovery.spring.spi;

import org.jspecify.annotations.NullMarked;
