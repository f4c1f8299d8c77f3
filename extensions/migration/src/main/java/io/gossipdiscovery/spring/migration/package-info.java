/**
 * Lets an application use another registry beside gossip while it migrates. Start reading at {@code
 * InstanceListMerger}, which decides which instances get calls.
 */
@NullMarked
package io.gossipdiscovery.spring.migration;

import org.jspecify.annotations.NullMarked;
