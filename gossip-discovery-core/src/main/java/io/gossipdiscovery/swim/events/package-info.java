/**
 * Messages that applications send each other: one-way events, and requests (called questions) to
 * which members send answers.
 */
@NullMarked
package io.gossipdiscovery.swim.events;

import org.jspecify.annotations.NullMarked;
