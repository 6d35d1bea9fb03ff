/** Starts Swagger UI on the API page. It contacts no server other than this node. */
declare const SwaggerUIBundle: (options: object) => unknown

SwaggerUIBundle({
  url: 'openapi.json',
  dom_id: '#api',
  validatorUrl: null,
  // The API is small enough to list all operations right away.
  docExpansion: 'list',
})
