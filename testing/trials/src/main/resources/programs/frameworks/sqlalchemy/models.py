import os

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY, JSONB
from sqlalchemy.orm import declarative_base, mapped_column, relationship

SECOND_RELEASE = "SECOND_RELEASE" in os.environ
Base = declarative_base()


def engine(variable, driver):
    return sa.create_engine(sa.make_url(os.environ[variable]).set(drivername="postgresql+" + driver))


class Author(Base):
    __tablename__ = "authors"
    id = mapped_column(sa.BigInteger, sa.Identity(start=10), primary_key=True)
    name = mapped_column(sa.String(80 if SECOND_RELEASE else 40), nullable=False, unique=True, comment="In full")
    token = mapped_column(sa.Uuid, server_default=sa.func.gen_random_uuid())
    joined = mapped_column(sa.DateTime(timezone=True), server_default=sa.func.now())
    books = relationship("Book", back_populates="author", order_by="Book.title")


class Book(Base):
    __tablename__ = "books"
    __table_args__ = (sa.CheckConstraint("price > 0", name="has_price"), sa.UniqueConstraint("author_id", "title"))
    id = mapped_column(sa.Integer, primary_key=True)
    author_id = mapped_column(sa.ForeignKey("authors.id", ondelete="CASCADE"), index=True)
    title = mapped_column(sa.Text if SECOND_RELEASE else sa.String(60), nullable=not SECOND_RELEASE)
    price = mapped_column(sa.Numeric(10, 3) if SECOND_RELEASE else sa.Numeric(6, 2))
    stock = mapped_column(sa.BigInteger if SECOND_RELEASE else sa.Integer, server_default="0")
    state = mapped_column(sa.String(10), server_default="draft" if SECOND_RELEASE else "new")
    cover = mapped_column(sa.Enum("soft", "hard", name="cover"), server_default="soft")
    details = mapped_column(JSONB, server_default="{}")
    languages = mapped_column(ARRAY(sa.Text))
    loan = mapped_column(sa.Interval)
    published = mapped_column(sa.DateTime)
    author = relationship(Author, back_populates="books")
    if SECOND_RELEASE:
        available = mapped_column(sa.Boolean, nullable=False, server_default=sa.true(), index=True)
