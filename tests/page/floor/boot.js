// Starts the program as web/boot.js does.
const address = (selector) => document.querySelector(selector).href;
const bindings = await import(address('link[rel="modulepreload"]'));
await bindings.default({ module_or_path: address('link[as="fetch"]') });
