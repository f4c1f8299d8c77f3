/**
 * Messages that applications send each other: one-way events, and queries to which members send
 * responses.
 */
@NullMarked
package io.gossipdiscovery.internal.swim.events;

import org.jspecify.annotations.NullMarked;
