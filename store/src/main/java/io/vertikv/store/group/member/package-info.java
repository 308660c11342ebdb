/** The records and messages that say which peers a group has, and where: new, removed and lost peers. */
package io.vertikv.store.group.member;
