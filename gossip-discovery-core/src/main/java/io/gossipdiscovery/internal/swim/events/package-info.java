/**
 * Messages that applications send each other: one-way events, and questions to which members send
 * answers.
 */
@NullMarked
package io.gossipdiscovery.internal.swim.events;

import org.jspecify.annotations.NullMarked;
