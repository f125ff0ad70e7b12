import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  QUALITY_HIGH,
  WebMOutputFormat,
} from 'mediabunny';
import type { Encoder } from './encoder.ts';

/** MP4 if the browser encodes H.264, which slides and chat apps play, otherwise WebM. Null if it encodes neither. */
export async function videoEncoder({ canvas }: CanvasRenderingContext2D): Promise<Encoder | null> {
  const { width, height } = canvas;
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], { width, height });
  if (!codec) return null;
  const format = codec === 'avc' ? new Mp4OutputFormat() : new WebMOutputFormat();
  const output = new Output({ format, target: new BufferTarget() });
  const source = new CanvasSource(canvas, { codec, bitrate: QUALITY_HIGH });
  output.addVideoTrack(source);
  await output.start();
  let time = 0;
  return {
    extension: format.fileExtension.slice(1),
    async add(seconds) {
      await source.add(time, seconds);
      time += seconds;
    },
    async finish() {
      await output.finalize();
      return new Blob([output.target.buffer!], { type: format.mimeType });
    },
    cancel: () => output.cancel(),
  };
}
