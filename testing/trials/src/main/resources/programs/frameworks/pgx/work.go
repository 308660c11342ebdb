// Uses pgx with its cache of prepared statements, binary COPY, batches and a pool.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

var ctx = context.Background()

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func state(err error) string {
	var failure *pgconn.PgError
	if !errors.As(err, &failure) {
		panic(fmt.Sprint("expected an error of the server, got ", err))
	}
	return failure.Code
}

// show prints the rows of a query, or its SQLSTATE.
func show(conn *pgx.Conn, label string, sql string, args ...any) {
	result, _ := conn.Query(ctx, sql, args...)
	rows, err := pgx.CollectRows(result, func(row pgx.CollectableRow) ([]any, error) { return row.Values() })
	if err != nil {
		fmt.Println(label, state(err))
	} else {
		fmt.Println(label, rows)
	}
}

func statements(first, second *pgx.Conn) {
	const query = "select * from notes where id = $1"
	show(first, "missing table", query, 1)
	must(second.Exec(ctx, "create table notes (id int primary key, body text); insert into notes values (1, 'a')"))
	show(first, "created", query, 1)
	must(second.Exec(ctx, "alter table notes add stars int default 5"))
	show(first, "altered", query, 1)
	show(first, "prepared again", query, 1)
	for _, mode := range []pgx.QueryExecMode{pgx.QueryExecModeCacheDescribe, pgx.QueryExecModeDescribeExec,
		pgx.QueryExecModeExec, pgx.QueryExecModeSimpleProtocol} {
		show(first, mode.String(), query, mode, 1)
	}
	field := must(first.Prepare(ctx, "stars", "select stars from notes")).Fields[0]
	show(first, "origin", "select attname::text from pg_attribute where attrelid = $1 and attnum = $2",
		field.TableOID, field.TableAttributeNumber)
}

func copies(first, second *pgx.Conn) {
	must(first.Exec(ctx, `create table items (id bigint primary key, name varchar(20), price numeric(8, 2), sold bool,
		at timestamptz, day date, wait interval, tags text[], data jsonb, raw bytea, key uuid, weight float8,
		twice bigint generated always as (id * 2) stored)`))
	columns := []string{"id", "name", "price", "sold", "at", "day", "wait", "tags", "data", "raw", "key", "weight"}
	start := time.Date(2024, 2, 29, 12, 0, 0, 0, time.UTC)
	rows := func(count int) pgx.CopyFromSource {
		return pgx.CopyFromSlice(count, func(i int) ([]any, error) {
			return []any{i, fmt.Sprint("é", i), float64(i) / 8, i%2 == 0, start, start.AddDate(0, 0, i), time.Hour,
				[]string{"a", "b c"}, map[string]int{"n": i}, []byte{0, 255}, [16]byte{15: byte(i)}, nil}, nil
		})
	}
	fmt.Println("copied", must(first.CopyFrom(ctx, pgx.Identifier{"items"}, columns, rows(2000))))
	_, err := first.CopyFrom(ctx, pgx.Identifier{"items"}, columns, rows(1))
	fmt.Println("copied twice", state(err))

	var data bytes.Buffer
	fmt.Println(must(second.PgConn().CopyTo(ctx, &data, "copy items to stdout binary")), data.Len())
	must(second.Exec(ctx, "truncate items"))
	fmt.Println(must(first.PgConn().CopyFrom(ctx, &data, "copy items from stdin binary")))
	must(second.Exec(ctx, "set time zone 'UTC'"))
	must(second.PgConn().CopyTo(ctx, os.Stdout, "copy (select * from items order by id desc limit 2) to stdout csv"))
}

func batches(pool *pgxpool.Pool) {
	insert := func(ids ...int) error {
		batch := &pgx.Batch{}
		for _, id := range ids {
			batch.Queue("insert into notes (id) values ($1)", id)
		}
		return pool.SendBatch(ctx, batch).Close()
	}
	check(insert(2, 3))
	fmt.Println("batch with a duplicate", state(insert(4, 1)))
	check(pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error {
		must(tx.Exec(ctx, "delete from notes where id = any($1)", []int{2}))
		nested := must(tx.Begin(ctx))
		must(nested.Exec(ctx, "delete from notes"))
		return nested.Rollback(ctx)
	}))
	fmt.Println("ids", must(pgx.CollectRows(must(pool.Query(ctx, "select id from notes order by id")), pgx.RowTo[int])))
}

func main() {
	first := must(pgx.Connect(ctx, os.Getenv("FIRST")))
	second := must(pgx.Connect(ctx, os.Getenv("SECOND")))
	pool := must(pgxpool.New(ctx, os.Getenv("THIRD")))
	defer pool.Close()
	statements(first, second)
	copies(first, second)
	batches(pool)
}
