// Runs TypeScript with tsconfig.json. The tsc command would also check the excluded files that others import.
// This and openapi-typescript need TypeScript 5's API, which version 7 lacks.
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

function failOn(errors) {
  if (errors.length === 0) return;
  console.error(ts.formatDiagnostics(errors, ts.createCompilerHost({})));
  process.exit(1);
}

const path = fileURLToPath(new URL('tsconfig.json', import.meta.url));
const host = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: (error) => failOn([error]) };
const config = ts.getParsedCommandLineOfConfigFile(path, {}, host);
failOn(ts.getConfigFileParsingDiagnostics(config));
const program = ts.createProgram(config.fileNames, config.options);
failOn(config.fileNames.flatMap((name) => ts.getPreEmitDiagnostics(program, program.getSourceFile(name))));
