from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta
from decimal import Decimal

import sqlalchemy as sa
from sqlalchemy import func, select
from sqlalchemy.dialects.postgresql import aggregate_order_by, insert
from sqlalchemy.orm import Session, joinedload, selectinload

from models import Author, Book, engine

# psycopg sends parameters apart, and psycopg2 writes them into the text.
engines = [engine("SECOND", "psycopg"), engine("THIRD", "psycopg2")]


def book(title, n):
    return Book(title=title, cover=["soft", "hard"][n % 2], price=Decimal("9.50") * n, loan=timedelta(hours=36 * n), published=datetime(2024, n, 28),
                languages=["en", "fr", "de"][:n], details={"pages": 100 * n, "formats": ["paper", title]})


def restock(bind):
    with Session(bind) as own, own.begin():
        own.scalar(select(Book).filter_by(title="Notes").with_for_update()).stock += 1


with Session(engines[0]) as session, session.begin():
    session.add_all([Author(name="Ada", books=[book("Notes", 1), book("Engines", 2)]), Author(name="Grace", books=[book("Compilers", 3)])])
    upsert = insert(Author).values([{"name": "Ada"}, {"name": "Alan"}])
    print(session.scalars(upsert.on_conflict_do_update(index_elements=["name"], set_={"token": upsert.excluded.token}).returning(Author.name)).all())
    try:
        with session.begin_nested():
            session.add(Author(name="Ada"))
    except sa.exc.IntegrityError as error:
        print(error.orig.sqlstate, error.orig.diag.constraint_name)
    session.execute(sa.update(Book).where(Book.author_id == Author.id, Author.name == "Grace").values(details=Book.details.concat({"new": True})))
with ThreadPoolExecutor(4) as pool:
    list(pool.map(restock, engines * 10))

titles = select(Book.title).order_by(Book.title)
for bind, load in zip(engines, [joinedload, selectinload]):
    with Session(bind) as session:
        for author in session.scalars(select(Author).options(load(Author.books)).order_by(Author.name).limit(3)).unique():
            print(author.name, [(b.title, b.price, b.stock, b.details, b.loan, b.languages) for b in author.books])
        for condition in [Book.details["pages"].as_integer() > 100, Book.details["formats"][1].astext == "Notes", Book.details.has_key("new"),
                          Book.details[("formats", 1)].astext.ilike("eng%"), Book.details.contains({"pages": 200}), Book.languages.overlap(["de"]),
                          Book.author.has(name="Ada"), Book.cover > "soft", Book.loan > timedelta(days=2), sa.extract("month", Book.published + Book.loan) == 3]:
            print(session.scalars(titles.where(condition)).all())
        totals = select(Book.author_id, func.avg(Book.price), func.sum(Book.loan), func.json_agg(aggregate_order_by(Book.title, Book.title))).group_by(Book.author_id).cte()
        print(session.execute(select(Author.name, *list(totals.c)[1:]).outerjoin(totals).order_by(Author.name)).all())
        print(list(session.scalars(titles.execution_options(yield_per=2))))
with engines[0].begin() as one, engines[1].begin() as other:
    print([each.scalar(titles.limit(1).with_for_update(skip_locked=True)) for each in (one, other)])

reflected = sa.MetaData()
reflected.reflect(engines[0], views=True)
for table in reflected.sorted_tables:
    print(sa.schema.CreateTable(table).compile(engines[0]), sa.inspect(engines[0]).get_indexes(table.name))
