exports.up = async (schema, types) => {
  const id = { type: types.INTEGER, primaryKey: true, autoIncrement: true, allowNull: false };
  const times = { createdAt: { type: types.DATE, defaultValue: types.fn('now') }, updatedAt: types.DATE };
  await schema.createTable('Authors', { id, name: { type: types.STRING(40), unique: true, comment: 'In full' }, ...times });
  await schema.createTable('Books', {
    id,
    AuthorId: { type: types.INTEGER, references: { model: 'Authors', key: 'id' }, onDelete: 'CASCADE' },
    title: types.STRING,
    price: types.DECIMAL(6, 2),
    stock: { type: types.INTEGER, defaultValue: 0 },
    details: { type: types.JSONB, defaultValue: {} },
    loan: 'INTERVAL',
    cover: { type: types.ENUM('soft', 'hard'), defaultValue: 'soft' },
    ...times,
  });
  await schema.addIndex('Books', ['AuthorId', 'title'], { unique: true });
  await schema.bulkInsert('Books', [{ title: 'Almanac', price: 1 }]);
};

exports.down = async (schema) => {
  await schema.dropTable('Books');
  await schema.dropTable('Authors');
  await schema.dropAllEnums();
};
