export default {
  dialect: 'postgresql', dbCredentials: { url: process.env.URL }, schema: 'schema.js', out: 'pulled', schemaFilter: ['public', 'stock'], verbose: true,
};
