/** Who takes part in a group and where: changes of membership, and peers that are new, removed or lost. */
package io.vertikv.store.group.member;
