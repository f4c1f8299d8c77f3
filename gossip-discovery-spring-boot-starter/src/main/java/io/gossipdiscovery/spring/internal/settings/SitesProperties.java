package io.gossipdiscovery.spring.internal.settings;

import org.jspecify.annotations.Nullable;

/**
 * The site settings that apply to every application. The settings of links are read by the bridge
 * module.
 *
 * @param minInstances Number of instances that each service of this application needs in its own
 *     site, 1 to 1,000. With fewer, a site to which the service fails over gets the calls of the
 *     missing ones. Default is 1.
 */
public record SitesProperties(@Nullable Integer minInstances) {}
