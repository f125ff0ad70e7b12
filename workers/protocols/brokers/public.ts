/** What the scenarios of other families need to run over MQTT. */
export { mqttSettings } from './mqtt/settings.ts';
