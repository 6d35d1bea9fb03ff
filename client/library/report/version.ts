/**
 * The version of the package. A web page cannot read package.json, so it is repeated here;
 * test/library/report.isolated.test.ts checks that they agree.
 */
export const version = '0.4.0'
