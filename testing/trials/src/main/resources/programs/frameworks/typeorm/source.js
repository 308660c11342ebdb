const { DataSource, EntitySchema } = require('typeorm');

const secondRelease = 'SECOND_RELEASE' in process.env;
const entities = [{
  name: 'Author',
  columns: {
    id: { type: 'uuid', primary: true, generated: 'uuid' },
    name: { type: 'varchar', length: 40, unique: true, comment: 'In full' },
    joined: { type: 'timestamptz', createDate: true },
  },
  relations: { books: { type: 'one-to-many', target: 'Book', inverseSide: 'author', cascade: true } },
}, {
  name: 'Tag',
  columns: { id: { type: 'int', primary: true, generated: true }, slug: { type: 'text', name: secondRelease ? 'label' : 'slug' } },
}, {
  name: 'Book',
  columns: {
    id: { type: 'int', primary: true, generated: true },
    title: { type: 'varchar', nullable: !secondRelease, default: 'Untitled' },
    price: { type: 'numeric', precision: secondRelease ? 10 : 6, scale: secondRelease ? 3 : 2 },
    stock: { type: 'int', default: secondRelease ? 1 : 0 },
    cover: { type: 'enum', enum: secondRelease ? ['hard', 'spiral', 'soft'] : ['soft', 'hard'] },
    details: { type: 'jsonb', default: {} },
    languages: { type: 'text', array: true, default: [] },
    loan: { type: 'interval' },
    version: { type: 'int', version: true },
    ...(secondRelease && { available: { type: 'boolean', default: true } }),
  },
  relations: {
    author: { type: 'many-to-one', target: 'Author', onDelete: secondRelease ? 'SET NULL' : 'CASCADE' },
    tags: { type: 'many-to-many', target: 'Tag', joinTable: true, cascade: true },
  },
  indices: [{ columns: ['title', 'price'] }],
  checks: [{ expression: 'price > 0' }],
}].map((entity) => new EntitySchema(entity));

exports.connect = (url) => new DataSource({ type: 'postgres', url, entities, migrations: ['migrations/*.js'] });
exports.source = exports.connect(process.env.DATABASE_URL);
