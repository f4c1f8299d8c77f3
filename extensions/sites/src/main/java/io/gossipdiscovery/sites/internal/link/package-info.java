/** What both ends of a link share: its messages, keys and counters. */
@NullMarked
package io.gossipdiscovery.sites.internal.link;

import org.jspecify.annotations.NullMarked;
