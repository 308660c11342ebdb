import { DataTypes, Op, Sequelize, col, fn } from 'sequelize';

function connect(url) {
  const db = new Sequelize(url, { logging: false });
  const Author = db.define('Author', { name: { type: DataTypes.STRING(80), unique: true } });
  const Book = db.define('Book', {
    title: DataTypes.TEXT, price: DataTypes.DECIMAL(10, 3), stock: { type: DataTypes.INTEGER, defaultValue: 0 },
    details: DataTypes.JSONB, loan: 'INTERVAL', languages: DataTypes.ARRAY(DataTypes.STRING),
    cover: { type: DataTypes.ENUM('soft', 'spiral', 'hard'), defaultValue: 'soft' },
  }, { paranoid: true });
  Author.hasMany(Book);
  Book.belongsTo(Author);
  return { db, Author, Book };
}

const nodes = [process.env.SECOND, process.env.THIRD].map(connect);
const [{ db, Author, Book }, other] = nodes;
const show = async (result) => console.log(JSON.stringify(await result, (key, value) => (/^id$|Id$|At$/.test(key) ? undefined : value)));
const book = (title, n) => ({ title, cover: ['soft', 'spiral', 'hard'][n % 3], price: 9.5 * n, loan: `${36 * n} hours`, details: { size: { pages: 100 * n } }, languages: ['en', 'fr'].slice(0, n) });
const titles = { attributes: ['title'], order: ['title'] };

await Book.update({ stock: 2 }, { where: {}, paranoid: false });
await db.sync({ alter: true });
await Author.create({ name: 'Ada', Books: [book('Notes', 1), book('Engines', 2)] }, { include: Book });
const [grace] = await other.Author.upsert({ name: 'Grace' });
await grace.createBook(book('Compilers', 3));
await show(Author.findOrCreate({ where: { name: 'Alan' } }));
await show(Author.findOrCreate({ where: { name: 'Ada', id: -1 } }).catch((error) => [error.name, error.fields]));
await show(Author.findAndCountAll({ include: { model: Book, required: true }, distinct: true, order: ['name', [Book, 'title']], limit: 2 }));
for (const where of [{ 'details.size.pages': { [Op.gt]: 100 } }, { details: { [Op.contains]: { size: { pages: 200 } } } },
  { languages: { [Op.contains]: ['fr'] } }, { title: { [Op.iLike]: '%GIN%' } }, { loan: { [Op.lt]: '2 days' } },
  { cover: { [Op.between]: ['spiral', 'hard'] } }])
  await show(Book.findAll({ ...titles, where }));
await show(Book.findAll({ attributes: [fn('avg', col('price')), fn('sum', col('loan'))], include: { model: Author, attributes: ['name'] },
  group: 'Author.id', order: [[Author, 'name']], raw: true }));
await db.transaction(async (transaction) => {
  await show(db.transaction({ transaction }, (inner) => Author.create({ name: 'Ada' }, { transaction: inner })).catch((error) => [error.name, error.fields]));
  await Book.findOne({ ...titles, lock: true, transaction });
  await show(other.db.transaction((own) => other.Book.findAll({ ...titles, lock: true, skipLocked: true, transaction: own })));
});
await Promise.all(Array.from({ length: 10 }, (_, i) => nodes[i % 2].db.transaction(async (transaction) => {
  const notes = await nodes[i % 2].Book.findOne({ where: { title: 'Notes' }, transaction });
  await notes.increment('stock', { transaction });
})));
await show(Book.destroy({ where: { AuthorId: null } }));
await show(Book.sum('stock'));
await Promise.all(nodes.map((each) => each.db.close()));
