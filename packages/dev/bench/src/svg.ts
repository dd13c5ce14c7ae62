/** People with any common kind of colour blindness can tell these apart. */
export const COLORS = ['#0072b2', '#d55e00', '#009e73', '#cc79a7', '#e69f00', '#56b4e9'];

const escaped = (content: string): string => content.replace(/[&<>]/g, (one) => `&#${one.charCodeAt(0)};`);

export const text = (x: number, y: number, content: string | number, attributes = ''): string =>
  `<text x="${x}" y="${y}" ${attributes}>${escaped(String(content))}</text>`;

/** Returns an SVG image. It has its own background, so that it is legible on light and dark pages. */
export const image = (width: number, height: number, elements: readonly string[]): string =>
  [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" font-family="sans-serif" font-size="12">`,
    '<rect width="100%" height="100%" fill="white"/>',
    ...elements,
    '</svg>\n',
  ].join('\n');
