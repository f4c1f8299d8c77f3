// A server with npm's Eureka client. Arguments: the folder with node_modules, its port, the port of the bridge.
const [modules, port, bridge] = process.argv.slice(2);
const { Eureka } = require(`${modules}/node_modules/eureka-js-client`);

const client = new Eureka({
  instance: {
    instanceId: `js-${port}`,
    app: 'js',
    vipAddress: 'js',
    hostName: 'localhost',
    ipAddr: '127.0.0.1',
    port: { $: Number(port), '@enabled': true },
    dataCenterInfo: { '@class': 'com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo', name: 'MyOwn' },
  },
  eureka: { host: '127.0.0.1', port: bridge, servicePath: '/eureka/apps/', heartbeatInterval: 500, registryFetchInterval: 500 },
  shouldUseDelta: true,
  logger: { debug() {}, info() {}, warn: (...text) => console.log('WARN eureka', ...text), error: (...text) => console.log('ERROR eureka', ...text) },
});
client.on('heartbeat', () => console.log('heartbeat'));

require('http').createServer((request, response) => {
  const service = request.url.split('/instances/')[1];
  const instances = service && client.cache.app[service.toUpperCase()] || [];
  response.end(service ? instances.map(it => `http://${it.hostName}:${it.port.$}`).sort().join('\n') : 'hello');
}).listen(port, '127.0.0.1', () => client.start());
process.on('SIGTERM', () => client.stop(() => process.exit()));
