/**
 * H2's parser, optimizer and executor over our tables. No other package knows H2. Most of the classes that are used here are internal
 * to H2, so a new version of it needs the tests of this module and a run of sqllogictest.
 */
package io.vertikv.sql.h2;
