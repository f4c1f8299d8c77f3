/** Lets an application use another registry beside gossip while it migrates. */
@NullMarked
package io.gossipdiscovery.spring.internal.migration;

import org.jspecify.annotations.NullMarked;
