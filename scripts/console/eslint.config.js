import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: globals.browser },
    rules: {
      'array-callback-return': 'error',
      eqeqeq: 'error',
      'max-len': ['error', 120], // Prettier does not wrap comments or strings
      'no-console': 'error',
      'no-control-regex': 'off', // bodies are searched for control characters
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-new-func': 'error',
      'no-restricted-globals': [
        'error',
        'event',
        'name',
        'status',
        'top',
        'open',
        'close',
        'length',
        'parent',
        'origin',
        'screen',
      ],
      'no-restricted-syntax': [
        'error',
        {
          selector: 'Identifier[name=/^(innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML)$/]',
          message: 'Messages come from strangers. Create elements, so that texts are escaped.',
        },
      ],
      'no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }],
      'no-var': 'error',
      'prefer-const': ['error', { destructuring: 'all' }],
    },
  },
  { files: ['swagger-ui/*'], languageOptions: { sourceType: 'script' } },
];
