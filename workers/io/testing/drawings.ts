/** One design as draw.io and Excalidraw save it, for tests. Its boxes stand where `places` says. */
const places = { Browser: [0, 200], 'Orders API ×2': [300, 200], Orders: [600, 0], Redis: [600, 400] } as const;

const cell = (label: keyof typeof places, style = ''): string =>
  `<mxCell id="${label}" value="${label}" style="${style}" vertex="1" parent="1"><mxGeometry x="${places[label][0]}" y="${places[label][1]}" width="120" height="60"/></mxCell>`;

const edge = (source: string, target: string, style = ''): string =>
  `<mxCell id="${source}${target}" style="${style}" edge="1" parent="1" source="${source}" target="${target}"/>`;

export const drawioModel = `<mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/>
${cell('Browser')}${cell('Orders API ×2')}${cell('Orders', 'shape=cylinder3')}${cell('Redis')}
${edge('Browser', 'Orders API ×2')}${edge('Orders API ×2', 'Orders')}
${edge('Redis', 'Orders API ×2', 'startArrow=classic;endArrow=none')}
</root></mxGraphModel>`;

function box(label: keyof typeof places) {
  const [x, y] = places[label];
  return { id: label, type: 'rectangle', x, y, width: 120, height: 60 };
}

const words = (label: keyof typeof places, text: string = label) => ({
  ...box(label),
  id: `text of ${label}`,
  type: 'text',
  text,
  height: 20,
});

const bound = (from: string, to: string) => ({
  type: 'arrow',
  startBinding: { elementId: from },
  endBinding: { elementId: to },
  endArrowhead: 'arrow',
});

/** Only some texts and arrows are bound to their boxes. */
export const excalidrawFile = JSON.stringify({
  type: 'excalidraw',
  version: 2,
  elements: [
    ...(['Browser', 'Orders API ×2', 'Orders', 'Redis'] as const).map(box),
    { ...words('Browser'), containerId: 'Browser' },
    words('Orders API ×2'),
    words('Orders', 'Orders\n(PostgreSQL)'),
    words('Redis'),
    { ...words('Redis', 'Kafka'), id: 'erased', isDeleted: true },
    bound('Browser', 'text of Orders API ×2'),
    bound('Orders API ×2', 'Orders'),
    {
      type: 'arrow',
      x: 425,
      y: 240,
      points: [
        [0, 0],
        [165, 180],
      ],
      endArrowhead: 'arrow',
    },
  ],
});
