/** Lists, stored in blocks. Begin with {@code RedisList}. */
package io.vertikv.resp.type.list;
